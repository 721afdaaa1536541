/**
 * Keeps tasks on the nodes that have the data of their node-local volumes. It decides where a task may run ({@link
 * io.stackctl.volume.VolumeAffinity}), which volume locations its placement records ({@link
 * io.stackctl.volume.VolumeRecords}), and how an operator changes a location ({@link
 * io.stackctl.volume.VolumeOperations}). ADR 21 explains the rules. {@code GroupLocation} picks the node for services
 * that must share one.
 */
package io.stackctl.volume;
