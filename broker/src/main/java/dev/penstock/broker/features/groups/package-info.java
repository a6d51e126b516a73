/** Creates, changes, seeks, describes and deletes consumer groups. */
@NullMarked
package dev.penstock.broker.features.groups;

import org.jspecify.annotations.NullMarked;
