/** The page Schemas: the subjects of the registry, their versions, and changes. */
package io.gofka.dashboard.area.schema;
