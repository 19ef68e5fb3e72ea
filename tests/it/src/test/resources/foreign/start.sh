# Starts three brokers with Kafka's own scripts. The first is also the controller.
# At the listener SWAPPED, the last two advertise each other's ports. At LOST, all advertise a closed one.
set -eu
ids=(101 205 307) swapped=(0 2 1)
for n in 0 1 2; do
  id=${ids[n]} roles=broker controller=
  [ "$n" != 0 ] || roles=broker,controller controller=,CONTROLLER://:9400
  login='org.apache.kafka.common.security.plain.PlainLoginModule required'
  users='user_admin="admin-2718" user_billing="billing-3141" user_audit="audit-1618";'
  cat >"/tmp/$id.properties" <<END
node.id=$id
process.roles=$roles
broker.rack=zone-$n
log.dirs=/tmp/data-$id
controller.quorum.voters=101@localhost:9400
controller.listener.names=CONTROLLER
inter.broker.listener.name=BROKERS
listeners=BROKERS://:900$n,USERS://:910$n,SWAPPED://:920$n,LOST://:930$n$controller
advertised.listeners=BROKERS://localhost:900$n,USERS://$POD_IP:910$n,SWAPPED://$POD_IP:920${swapped[n]},LOST://$POD_IP:950$n
listener.security.protocol.map=CONTROLLER:PLAINTEXT,BROKERS:PLAINTEXT,USERS:SASL_PLAINTEXT,SWAPPED:SASL_PLAINTEXT,LOST:SASL_PLAINTEXT
sasl.enabled.mechanisms=PLAIN
listener.name.users.plain.sasl.jaas.config=$login $users
listener.name.swapped.plain.sasl.jaas.config=$login $users
listener.name.lost.plain.sasl.jaas.config=$login $users
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:admin;User:ANONYMOUS
auto.create.topics.enable=false
message.max.bytes=50000
offsets.topic.num.partitions=3
initial.broker.registration.timeout.ms=600000
broker.session.timeout.ms=60000
END
  /opt/kafka/bin/kafka-storage.sh format --cluster-id foreign-cluster --config "/tmp/$id.properties"
  /opt/kafka/bin/kafka-server-start.sh "/tmp/$id.properties" &
done
wait -n
