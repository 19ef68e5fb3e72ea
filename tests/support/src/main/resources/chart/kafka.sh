# Starts Kafka with the folders, variables and placeholders of Bitnami's chart.
set -eu
export LOG_DIR=/tmp/logs EXTRA_ARGS='-name kafkaServer' KAFKA_OPTS='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=0'
export KAFKA_JVM_PERFORMANCE_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:SharedArchiveFile=/opt/kafka/kafka.jsa -Xlog:disable'
file=/tmp/server.properties
ordinal=${HOSTNAME##*-}
host=$HOSTNAME.${HOSTNAME%-*}-headless.$(</var/run/secrets/kubernetes.io/serviceaccount/namespace).svc.cluster.local
for name in KAFKA_CLIENT_PASSWORDS KAFKA_INTER_BROKER_PASSWORD KAFKA_CONTROLLER_PASSWORD; do
  path=${name}_FILE
  [ -z "${!path:-}" ] || export "$name=$(<"${!path}")"
done
IFS=, read -ra users <<<"${KAFKA_CLIENT_USERS:-}"
IFS=, read -ra passwords <<<"${KAFKA_CLIENT_PASSWORDS:-}"

if [ -d /configmaps ]; then
  settings=$(</configmaps/server.properties)
  settings=${settings//interbroker-password-placeholder/${KAFKA_INTER_BROKER_PASSWORD:-}}
  settings=${settings//controller-password-placeholder/${KAFKA_CONTROLLER_PASSWORD:-}}
  for i in "${!passwords[@]}"; do
    settings=${settings//password-placeholder-$i/${passwords[i]}}
  done
  echo "$settings" >$file
else
  echo "inter.broker.listener.name=$KAFKA_INTER_BROKER_LISTENER_NAME" >$file
  for name in "${!KAFKA_CFG_@}"; do
    key=${name#KAFKA_CFG_} key=${key//_/.}
    echo "${key,,}=${!name}" >>$file
  done
  if [ ${#users[@]} -gt 0 ]; then
    # One login serves all listeners.
    logins="username=admin password=\"$KAFKA_INTER_BROKER_PASSWORD\" user_admin=\"$KAFKA_INTER_BROKER_PASSWORD\""
    for i in "${!users[@]}"; do
      logins+=" user_${users[i]}=\"${passwords[i]}\""
    done
    modules=org.apache.kafka.common.security
    echo "KafkaServer { $modules.plain.PlainLoginModule required $logins; $modules.scram.ScramLoginModule required; };" >/tmp/jaas.conf
    KAFKA_OPTS+=' -Djava.security.auth.login.config=/tmp/jaas.conf -Dzookeeper.sasl.client=false'
  fi
fi

read -ra external <<<"$EXTERNAL_ACCESS_ADDRESSES"
advertised=$(sed -n 's/^listeners=//p' $file | sed "s|,\?CONTROLLER://:[0-9]*||; s|EXTERNAL://:[0-9]*|EXTERNAL://${external[ordinal]:-}|; s|://:|://$host:|g")
[ -z "$advertised" ] || echo "advertised.listeners=$advertised" >>$file
if [ -z "${KAFKA_KRAFT_CLUSTER_ID:-}" ]; then
  echo "broker.id=$((KAFKA_MIN_ID + ordinal))" >>$file
else
  echo "node.id=$((KAFKA_MIN_ID + ordinal))" >>$file
  if [ ! -e /bitnami/kafka/data/meta.properties ]; then
    options=()
    [ -z "${KAFKA_INITIAL_CONTROLLERS:-}" ] || options+=(--release-version 4.0 --initial-controllers "$KAFKA_INITIAL_CONTROLLERS")
    mechanism=$(sed -n 's/^sasl.mechanism.inter.broker.protocol=SCRAM/SCRAM/p' $file)
    [ -z "$mechanism" ] || options+=(--add-scram "$mechanism=[name=$KAFKA_INTER_BROKER_USER,password=$KAFKA_INTER_BROKER_PASSWORD]")
    /opt/kafka/bin/kafka-storage.sh format --cluster-id "$KAFKA_KRAFT_CLUSTER_ID" --config $file "${options[@]}"
  fi
fi
exec /opt/kafka/bin/kafka-server-start.sh $file
