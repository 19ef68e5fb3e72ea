package dev.slipway.backup;

import java.util.List;

/**
 * The manifest of a backup. It is written last, so a backup without it is unfinished.
 *
 * @param parts the names of all record files, in their order
 * @param notes notes on records that could not be read
 */
record BackupManifest(List<String> parts, List<String> notes) {}
