/** The handlers that describe and alter client quotas, and the quota of changes to topics. */
package io.gofka.broker.api.quota;
