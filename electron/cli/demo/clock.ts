/** Shifts the clocks of child workstations, so that sample data can have a past. */
import type { ChildProcess } from 'node:child_process';

/**
 * Resolves when every running child has applied the offset. The children need an IPC channel and
 * `--require dist/node/clock-preload.js`. Closing the channel restores the real time.
 */
export async function setClockOffset(children: readonly ChildProcess[], ms: number): Promise<void> {
  const send = (child: ChildProcess) =>
    new Promise<void>((resolve) => {
      const done = () => {
        child.off('message', done).off('disconnect', done);
        resolve();
      };
      child.on('message', done).on('disconnect', done);
      child.send(Math.round(ms), (error) => {
        if (error) done();
      });
    });
  await Promise.all(children.filter(({ connected }) => connected).map(send));
}
