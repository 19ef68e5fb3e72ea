package dev.slipway.monitoring.internal;

/**
 * A panel of a dashboard.
 *
 * @param title the title of the panel
 * @param unit the unit, as Grafana names it
 * @param query the PromQL query
 * @param legend the template for the name of each line
 */
record Panel(String title, String unit, String query, String legend) {}
