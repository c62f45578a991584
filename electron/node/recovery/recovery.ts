/** Lets a running member continue without a lost majority. See docs/development/cluster.md#recovery. */
import type { HealthWarning } from '#shared/contract/health.ts';
import {
  DONE,
  type MembershipAction,
  membershipRefusal,
  type MembershipResult,
} from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import { SystemError } from '#shared/contract/system-errors.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import { allFiles } from '#shared/domain/state/archives.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { discardEpoch } from '../data-dir/new-epoch.ts';
import type { MembershipRecord } from '../data-dir/shop-file.ts';
import { publicKeyOf } from '../../cluster/membership/identity/keys.ts';
import { findMember, isRevoked } from '../../cluster/membership/roster/roster.ts';
import type { Replica } from '../../cluster/replica/replica.ts';
import { hasQuorum } from '../../cluster/replica/status/status.ts';
import type { Address, Hello, RejectionCode } from '../../cluster/transport/types.ts';
import { type ExchangePorts, NoticeExchange } from './notice-exchange.ts';
import type { Grant, Origin } from './notice.ts';
import { canFollow, compareLogs, decide, type Decision, describePlan, type Report } from './plan.ts';
import { stageAsLearner, stageAsVoter } from './stage.ts';
import { Survey } from './survey.ts';

/** Time to find the other members after starting or waking up. */
const LOOKING_MS = 5_000;

/** The ways to leave the current epoch. Both stop the running member. */
export type RecoveryEvents = Readonly<{
  /** Commits the staged epoch and runs it. */
  onNewEpoch: (membership: MembershipRecord) => Promise<void>;
  /** Archives the data and starts joining at `address`. Resolves with the archive's path. */
  onRejoin: (address: Address, name: string) => Promise<string>;
}>;

export type RecoveryPorts = ExchangePorts &
  RecoveryEvents &
  Readonly<{
    peerAddress: Address;
    /** Whether a member answers in another data format. */
    hasOtherVersions: () => boolean;
    replica: Pick<Replica, 'status' | 'copyLog' | 'shop'>;
    sync: Readonly<{ syncedAt: number | null }>;
  }>;

const refuse = (code: Extract<Decision, { ok: false }>['code'] | 'notRecovered' | 'needsMajority') =>
  membershipRefusal(code, membershipMessage(code));

export class Recovery {
  readonly notices: NoticeExchange;
  readonly #survey: Survey;
  readonly #ports: RecoveryPorts;
  /** When the time to find the other members ends, in monotonic ms. Until then, this member reports `starting`. */
  #lookingUntil = Infinity;
  /** Set while this workstation is on its way to another epoch. */
  #isBusy = false;
  #isStopped = false;
  /** The latest write to the staging directory, which `stop` waits for. */
  #staging: Promise<unknown> = Promise.resolve();

  constructor(ports: RecoveryPorts) {
    this.#ports = ports;
    this.#survey = new Survey({
      report: () => this.#report(this.#isBusy),
      copyLog: () => ports.replica.copyLog(),
      channel: ports.channel,
    });
    this.notices = new NoticeExchange(ports, {
      follow: (grant, origin) => this.#follow(grant, origin),
    });
  }

  /** Whether a recovered shop has replaced this one, and no person has chosen between the two yet. */
  get isSuperseded(): boolean {
    return this.notices.received !== undefined;
  }

  start({ port }: Address): void {
    this.wake();
    this.notices.start(port);
  }

  wake(): void {
    this.#lookingUntil = performance.now() + LOOKING_MS;
  }

  peerConnected(peer: string, hello: Hello, host: string): void {
    this.notices.onPeerConnected(peer, { host, port: hello.peerAddress.port });
  }

  refused(_peer: string | null, code: RejectionCode): void {
    if (code === 'otherShop') this.notices.ask();
  }

  periodicTick(): void {
    this.notices.tick();
  }

  /** Resolves once nothing more is written. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled([this.#staging, this.notices.stop()]);
  }

  warnings(): readonly HealthWarning[] {
    const { received, original, leftBehind } = this.notices;
    const warnings: HealthWarning[] = [];
    if (received !== undefined) warnings.push({ code: received.code, name: received.name, at: received.at });
    if (leftBehind.length > 0)
      warnings.push({ code: 'oldShopRunning', names: leftBehind.map(({ name }) => name) });
    if (original.running.length > 0) warnings.push({ code: 'originalRunning', names: [...original.running] });
    return warnings;
  }

  /** Resolves with null for an action that is up to the membership service. Rejects with Unavailable. */
  async manage({ action }: MembershipAction, author: Author): Promise<MembershipResult | null> {
    switch (action) {
      case 'previewRecovery':
        return this.#isBusy ? refuse('recovering') : this.#describe(await this.#decide());
      case 'recover':
        return this.#exclusively(() => this.#recover(author));
      case 'rejoin':
        return this.#exclusively(() => this.#rejoin());
      case 'staySeparate':
        await this.notices.staySeparate();
        return DONE;
      case 'remove':
      case 'replace':
      case 'leave':
      case 'startOver':
        return hasQuorum(this.#ports.replica.status()) ? null : refuse('needsMajority');
      default:
        return null;
    }
  }

  async #exclusively(work: () => Promise<MembershipResult>): Promise<MembershipResult> {
    if (this.#isBusy) return refuse('recovering');
    this.#isBusy = true;
    try {
      return await work();
    } catch (cause) {
      if (!(cause instanceof SystemError) || cause.detail === null) throw cause;
      return membershipRefusal('error', membershipMessage('error', { error: cause.detail }));
    } finally {
      this.#isBusy = false;
    }
  }

  async #recover(author: Author): Promise<MembershipResult> {
    const decision = await this.#decide();
    if (!decision.ok) return refuse(decision.code);
    const machine = await this.#survey.stateOf(decision.source.member.id);
    const { roster, shop } = machine;
    const others = decision.others.filter(
      ({ member: { id } }) => !isRevoked(roster, id) && !findMember(roster, id)?.leaving,
    );
    const result = this.#describe({ ...decision, others }, roster.members, shop);
    const membership = await this.#stage(() =>
      stageAsVoter(this.#survivor(), machine, decision.own, others, author),
    );
    // Staging takes a while, in which a majority or a more complete log may have come back.
    const again = await this.#decide();
    if (!again.ok || compareLogs(again.source.last, machine) > 0) {
      await this.#stage(() => discardEpoch(this.#ports.directory));
      return refuse(again.ok ? 'stillLooking' : again.code);
    }
    await this.#ports.onNewEpoch(membership);
    return result;
  }

  #follow(grant: Grant, origin: Origin): boolean {
    // The notice is delivered again if the current attempt fails.
    if (this.#isBusy) return true;
    const { directory, onNewEpoch, log } = this.#ports;
    const mayFollow = () => {
      const own = this.#report(false);
      return own !== null && canFollow(own, grant.last);
    };
    if (!mayFollow()) return false;
    this.#isBusy = true;
    this.#stage(() => stageAsLearner(this.#survivor(), grant, origin))
      .then((membership) =>
        mayFollow() ? onNewEpoch(membership) : this.#stage(() => discardEpoch(directory)),
      )
      .catch((cause: unknown) => log.error({ err: cause }, 'Could not follow the recovered shop.'))
      .finally(() => (this.#isBusy = false));
    return true;
  }

  async #rejoin(): Promise<MembershipResult> {
    const { received } = this.notices;
    const own = this.#report(false);
    if (received === undefined || own === null) return refuse('notRecovered');
    return {
      ok: true,
      invitation: null,
      archive: await this.#ports.onRejoin(received.address, own.member.name),
    };
  }

  #stage<T>(write: () => Promise<T>): Promise<T> {
    if (this.#isStopped) return Promise.reject(new Unavailable('this workstation is shutting down'));
    return (this.#staging = write());
  }

  #survivor() {
    return { ...this.#ports, recipients: this.notices.recipients };
  }

  async #decide(): Promise<Decision> {
    // A peer with a different history counts as lost, so that it exports its records when it rejoins.
    const { connected, diverged } = this.#ports.replica.status();
    const survivors = [...connected].filter((peer) => !diverged.includes(peer));
    const peers = await Promise.all(survivors.map((peer) => this.#survey.reportOf(peer)));
    const own = this.#report(false);
    return own === null ? { ok: false, code: 'stillLooking' } : decide(own, peers);
  }

  #describe(
    decision: Decision,
    members = this.#ports.trusted().members,
    shop = this.#ports.replica.shop,
  ): MembershipResult {
    if (!decision.ok) return refuse(decision.code);
    return {
      ok: true,
      invitation: null,
      recovery: describePlan(decision, members, allFiles(shop).values(), Date.now()),
    };
  }

  #report(isRecovering: boolean): Report | null {
    const { identity, trusted, replica, sync } = this.#ports;
    const member = findMember(trusted(), identity.node);
    if (member === null || this.#isStopped) return null;
    const status = replica.status();
    const { core } = status;
    const conditions = [
      [core.id, { damaged: core.damaged, forked: status.forked }] as const,
      ...status.peers,
    ];
    let state: Report['state'] = performance.now() < this.#lookingUntil ? 'starting' : 'waiting';
    if (isRecovering) state = 'recovering';
    if (this.#ports.hasOtherVersions()) state = 'updating';
    if (core.leader !== null && hasQuorum(status)) state = 'working';
    return {
      member,
      publicKey: publicKeyOf(identity.key),
      last: { term: core.lastTerm, index: core.lastIndex },
      configuration: core.configuration,
      connected: [...status.connected],
      impaired: [
        ...conditions.filter(([, { damaged, forked }]) => damaged || forked).map(([id]) => id),
        ...status.rolledBack,
        ...status.diverged,
      ],
      state,
      unsyncedMs: sync.syncedAt === null ? null : Math.max(0, Date.now() - sync.syncedAt),
    };
  }
}
