/** Preloaded into a build that reopens a fixture. */
import { refuseConnections } from '#electron/test/released/refuse-connections.ts';

refuseConnections([]);
