/** Runs whole workstations in the calling process. */
import type { StartupMode } from '../../node/config/startup-mode.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { runNode } from '../../node/run-node.ts';
import { freePorts } from './free-ports.ts';

/** Listens on free loopback ports, unless given the `ports` of an earlier run. */
export async function startInProcess(
  directory: string,
  startupMode: StartupMode = { kind: 'resume' },
  ports?: readonly number[],
) {
  const [http = 0, peerPort = 0] = ports ?? (await freePorts(2));
  const node = await runNode({
    directory,
    startupMode,
    http: { host: '127.0.0.1', port: http },
    peerAddress: { host: '127.0.0.1', port: peerPort },
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: (cause) => {
      throw cause;
    },
  });
  return { ...node, directory, ports: [http, peerPort], url: `http://127.0.0.1:${http}` };
}
