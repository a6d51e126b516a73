/** Stores, lists, redrives and deletes the messages that a group has given up. */
@NullMarked
package dev.penstock.broker.features.deadletters;

import org.jspecify.annotations.NullMarked;
