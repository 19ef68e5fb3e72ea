# Starts ZooKeeper with the folders of Bitnami's image. A single server runs standalone.
set -eu
export ZOOCFGDIR=/tmp/conf ZOO_LOG_DIR=/tmp/logs JVMFLAGS="-Xmx${ZOO_HEAP_SIZE}m -XX:TieredStopAtLevel=1 -Dzookeeper.electionPortBindRetry=0"
data=/bitnami/zookeeper/data
id=$((${HOSTNAME##*-} + 1))
mkdir -p $data $ZOOCFGDIR $ZOO_LOG_DIR
echo $id >$data/myid
read -ra servers <<<"$ZOO_SERVERS"
{
  printf '%s\n' dataDir=$data clientPort=2181 initLimit=10 syncLimit=5 admin.enableServer=false "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  if [ ${#servers[@]} -gt 1 ]; then
    for server in "${servers[@]}"; do
      echo "server.${server##*::}=${server%::*}"
    done
  fi
} >$ZOOCFGDIR/zoo.cfg
exec zkServer.sh start-foreground
