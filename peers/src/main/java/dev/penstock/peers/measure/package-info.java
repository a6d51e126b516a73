/** The measurements, which are the same for every system, and what they need from one. */
@NullMarked
package dev.penstock.peers.measure;

import org.jspecify.annotations.NullMarked;
