package io.gofka.schema;

/** Names a version of a subject. */
public record SubjectVersion(String subject, int version) {}
