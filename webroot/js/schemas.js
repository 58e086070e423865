// What the page Schemas and its forms share. A subject can have any name, so it stands in the query.
import { withQuery } from './topic.js';

export const addressOfSubject = (subject, more = {}) => withQuery('/schemas', { subject, ...more });

export const types = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' };

/** What each compatibility level asks of a new version. */
export const levels = {
  BACKWARD: 'A new version reads what the last one wrote.', BACKWARD_TRANSITIVE: 'A new version reads what all earlier ones wrote.',
  FORWARD: 'The last version reads what a new one writes.', FORWARD_TRANSITIVE: 'All earlier versions read what a new one writes.',
  FULL: 'A new version and the last one read each other’s records.', FULL_TRANSITIVE: 'A new version and all earlier ones read each other’s records.',
  NONE: 'New versions are not checked.',
};

export const modes = {
  READWRITE: 'Changes are accepted.', READONLY: 'No changes are accepted.', READONLY_OVERRIDE: 'No changes are accepted, whatever mode a subject has.',
  IMPORT: 'Schemas come with their ids, unchecked: gofka schemas register --id.',
};
