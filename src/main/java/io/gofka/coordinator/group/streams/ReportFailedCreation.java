package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.story.FailedCreation;

/** The broker could not create an internal topic of a streams group. */
public record ReportFailedCreation(String groupId, FailedCreation failure) {}
