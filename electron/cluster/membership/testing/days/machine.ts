/** A simulated machine: a Raft node with its disk and voter manager. */
import type { SimNode } from '../../../raft/testing/node.ts';
import { VoterManager, type VoterManagerPorts } from '../../voter-manager.ts';

export type Power = 'off' | 'on' | 'asleep';

export class ShopMachine {
  readonly node: SimNode;
  power: Power = 'off';
  plugged = true;
  /** While shutting down: the deadline for being replaced, as in the app. */
  shutdownDeadline: number | null = null;
  boots = 0;
  #voterManager: VoterManager;
  readonly #ports: VoterManagerPorts;

  constructor(node: SimNode, ports: VoterManagerPorts) {
    this.node = node;
    this.#ports = ports;
    this.#voterManager = new VoterManager(ports);
  }

  get id(): string {
    return this.node.id;
  }
  get voterManager(): VoterManager {
    return this.#voterManager;
  }
  /** Powered on and awake. */
  get isOn(): boolean {
    return this.power === 'on';
  }
  get isReachable(): boolean {
    return this.isOn && this.plugged;
  }

  boot(): void {
    this.boots += 1;
    this.power = 'on';
    this.shutdownDeadline = null;
    this.node.start();
    this.#voterManager = new VoterManager(this.#ports);
  }
}
