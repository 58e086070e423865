package io.gofka.client.admin;

import io.gofka.client.GroupDetails;

/** A group, and how far it is behind. */
public record GroupWithLag(GroupDetails group, MeasuredLag measured) {}
