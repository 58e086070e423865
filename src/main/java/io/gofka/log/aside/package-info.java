/**
 * Records that a replica had to give up, and that may be the last copy. They stay in folders next
 * to the partitions' folders: see {@link io.gofka.log.aside.SetAsideFolder}.
 */
package io.gofka.log.aside;
