import type { Configuration, Entry, NodeId } from '../../cluster/raft/types.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { SimWorkstation, type SimEnvironment } from './workstation.ts';

/** Creates stopped workstations, voters first, each with the bootstrap entry on disk. */
export function bootstrapShop(configuration: Configuration, environment: SimEnvironment): SimWorkstation[] {
  const ids = [...configuration.voters, ...configuration.learners];
  const entries = [firstEntry(ids, configuration)];
  const hardState = { term: 1, vote: null, commit: 1 };
  return ids.map((id) => {
    const workstation = new SimWorkstation(id, configuration, environment);
    workstation.disk.writes = [{ number: 1, previous: 0, reset: false, hardState, firstIndex: 1, entries }];
    return workstation;
  });
}

function firstEntry(ids: readonly NodeId[], configuration: Configuration): Entry {
  const peerAddress = { host: 'simulated', port: 7_100 };
  const members = ids.map((id) => ({
    id,
    name: id,
    key: `key-of-${id}`.padEnd(16, '-'),
    peerAddress,
    http: null,
  }));
  const bootstrap: BootstrapRecord = {
    clusterId: 'cluster-1',
    epoch: 0,
    shop: 'Simulated shop',
    members,
  };
  const data = JSON.stringify(bootstrap);
  return { index: 1, term: 1, payload: { kind: 'configuration', configuration, data } };
}
