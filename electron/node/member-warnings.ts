/** Tells the other members of this workstation's warnings, and keeps theirs. It needs neither a majority nor a disk. */
import { z } from 'zod';
import { WorkstationWarning } from '#shared/contract/health.ts';
import type { Channel } from '../cluster/transport/channel.ts';

const MAX_WARNINGS = 32;
/** A message can be lost, so unchanged warnings are sent again after this many ticks. */
const RESEND_TICKS = 20;

/** A warning that only a newer version knows is left out. */
const Message = z
  .array(z.unknown())
  .max(MAX_WARNINGS)
  .transform((list) => list.flatMap((warning) => WorkstationWarning.safeParse(warning).data ?? []));

export type MemberWarningsPorts = Readonly<{
  channel: Channel;
  /** The warnings to pass on. */
  own: () => readonly WorkstationWarning[];
  onChange: () => void;
}>;

export class MemberWarnings {
  readonly #ports: MemberWarningsPorts;
  readonly #send: (to: string, warnings: WorkstationWarning[]) => void;
  readonly #reported = new Map<string, readonly WorkstationWarning[]>();
  /** The last warnings sent, as JSON, and the ticks until they are sent again unchanged. */
  #sent = { text: '', ticksLeft: 0 };

  constructor(ports: MemberWarningsPorts) {
    this.#ports = ports;
    this.#send = ports.channel.defineMessage('warnings', Message, (from, warnings) => {
      this.#reported.set(from, warnings);
      ports.onChange();
    }).send;
  }

  /** The warnings that each member last reported, by member id. The member may have disconnected since. */
  get reported(): ReadonlyMap<string, readonly WorkstationWarning[]> {
    return this.#reported;
  }

  peerConnected(peer: string): void {
    this.#reported.delete(peer);
    this.#sent.ticksLeft = 0;
  }

  periodicTick(): void {
    const peers = this.#ports.channel.connected();
    if (peers.size === 0) return;
    const warnings = this.#ports.own().slice(0, MAX_WARNINGS);
    const text = JSON.stringify(warnings);
    if (text === this.#sent.text && --this.#sent.ticksLeft > 0) return;
    this.#sent = { text, ticksLeft: RESEND_TICKS };
    for (const peer of peers) this.#send(peer, warnings);
  }
}
