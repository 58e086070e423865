package io.gofka.client.admin;

import io.gofka.client.GroupDetails;
import io.gofka.client.GroupLag;

/** A group, and how far it is behind. */
public record GroupWithLag(GroupDetails group, GroupLag lag) {}
