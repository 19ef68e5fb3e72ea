/**
 * The simulation of deployments: the real engine and a real API server, with models of Kubernetes'
 * controllers and of Kafka.
 *
 * <p>It runs each kind of change forwards, backwards, and killed and taken back. It also runs 10
 * seeds with other faults, 80 with {@code repeat}, and 200 with {@code soak}. In each case, every
 * write must be one that the diff has announced ({@code Announcements}), and must follow a check of
 * the Lease ({@code ProcessClock}).
 *
 * <p>Add a kind of change to {@code Pair}, a state of the cluster to {@code Condition}, a rule to
 * {@code Invariants}, and a sequence of failures to {@code IncidentsSimulationTest}. If Slipway
 * sends a new request to Kafka, add it to {@code KafkaWrites}, {@code ModelAdmin} and {@code
 * ModelContractTest}.
 *
 * <p>A {@code Walk} takes random steps, and judges only their outcomes. Add a public call to {@code
 * CallStep}, a verb of the command to {@code CommandStep}, and a change by hand to {@code
 * KafkaToolStep} or {@code KubectlStep}.
 */
package dev.slipway.it.simulation;
