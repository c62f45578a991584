/** Runs servers from Debian and conda-forge for the tests of drivers and cameras. `.ci/run --all` installs them. */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePorts } from './free-ports.ts';
import { until } from './until.ts';

type ServerName = 'mosquitto' | 'vsftpd' | 'lighttpd' | 'ustreamer' | 'aiosmtpd' | 'mediamtx' | 'ffmpeg';
type Location = Readonly<{ port: number; dir: string }>;
export type RealServer = Location & Readonly<{ stop: () => Promise<void> }>;

const findProgram = (name: ServerName) =>
  ['/usr/sbin', '/usr/bin', '/usr/local/bin', '/opt/mediamtx/bin']
    .map((folder) => join(folder, name))
    .find(existsSync);

/** For `describe.skipIf`. Always false in CI, where a missing server must fail the test. */
export const lacksServer = (...names: ServerName[]): boolean =>
  process.env.CI === undefined && names.some((name) => findProgram(name) === undefined);

/** Whether something accepts connections on this loopback port. */
export const isListening = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(port, '127.0.0.1', () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });

/**
 * Starts a server on a free loopback port, and stops it when the current test ends.
 * @param configure writes any files into the temporary `dir`, and returns arguments that keep the server in the
 * foreground
 * @param env returns arguments for `env`, which starts the server
 */
export async function startRealServer(
  name: ServerName,
  configure: (location: Location) => string[] | Promise<string[]>,
  env: (location: Location) => string[] = () => [],
): Promise<RealServer> {
  const program = findProgram(name);
  if (program === undefined) throw new Error(`${name} is not installed. See .ci/run.`);
  const [port = 0] = await freePorts(1);
  const dir = await mkdtemp(join(tmpdir(), `printraft-${name}-`));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  // Some servers drop their privileges.
  await chmod(dir, 0o755);

  const child = spawn('env', [...env({ port, dir }), program, ...(await configure({ port, dir }))], {
    cwd: dir,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (output = (output + chunk.toString()).slice(-4000)));
  const exited = new Promise((resolve) => child.once('exit', resolve));
  const stop = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  onTestFinished(stop);
  await until(`${name} listens`, () => {
    if (child.exitCode !== null) throw new Error(`${name} exited with ${child.exitCode}: ${output}`);
    return isListening(port);
  });
  return { port, dir, stop };
}
