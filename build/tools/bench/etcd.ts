/** etcd with its default settings, driven through its JSON gateway so that both systems share one client. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { z } from 'zod';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { Cluster, ClusterNode, type Protocol } from './cluster.ts';

const Status = z.object({ header: z.object({ member_id: z.string() }), leader: z.string().optional() });

const protocol: Protocol = {
  async isLeader(node) {
    const status = Status.parse(
      await node.request({ method: 'POST', path: '/v3/maintenance/status', body: {} }),
    );
    return status.leader === status.header.member_id;
  },
  read: { method: 'POST', path: '/v3/kv/range', body: { key: btoa('0') } },
  write: (record, value) => ({
    method: 'POST',
    path: '/v3/kv/put',
    body: { key: btoa(String(record)), value: btoa(value) },
  }),
};

/** Starts three etcd nodes with their data under `directory`. */
export async function startEtcd(directory: string): Promise<Cluster> {
  if (spawnSync('etcd', ['--version']).status !== 0)
    throw new Error('etcd is not on the PATH. On Debian, install etcd-server.');
  const ports = await freePorts(6);
  const members = [0, 1, 2].map((n) => ({
    name: `node-${n}`,
    client: `http://127.0.0.1:${ports[n]}`,
    peer: `http://127.0.0.1:${ports[n + 3]}`,
  }));
  const initialCluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
  const nodes = members.map(
    ({ name, client, peer }) =>
      new ClusterNode(client, 'etcd', [
        `--name=${name}`,
        `--data-dir=${join(directory, name)}`,
        `--initial-cluster=${initialCluster}`,
        `--listen-client-urls=${client}`,
        `--advertise-client-urls=${client}`,
        `--listen-peer-urls=${peer}`,
        `--initial-advertise-peer-urls=${peer}`,
        '--logger=zap',
        '--log-level=error',
      ]),
  );
  return new Cluster(nodes, protocol);
}
