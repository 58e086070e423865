/** Lists, reads and deletes the records that brokers have set aside, through a client. */
package io.gofka.tools.aside;
