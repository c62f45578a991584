/** What the shop answered, as text for people. Pure. */
import { formatAddress } from '../../shared/contract/address.ts';
import { awaited } from '../../shared/contract/health-words.ts';
import { ENGLISH } from '../../shared/words/words.ts';
import type { MembershipAnswer } from '../../shared/contract/membership-rest.ts';
import type {
  FilamentRow,
  JobRow,
  Leader,
  NodeStatusAnswer,
  Peer,
  PrinterRow,
} from '../../shared/contract/v1.ts';
import { table } from './table.ts';
import { visible } from './text.ts';

export function tellPrinters(printers: readonly PrinterRow[]): string {
  if (printers.length === 0) return 'No printers found.\n';
  return table(
    [
      { title: 'PRINTER', cell: ({ id }) => id },
      { title: 'COMPANY', cell: ({ company }) => company },
      { title: 'MODEL', cell: ({ model }) => model },
    ],
    printers,
  );
}

/** The contract's filaments are what the screens call spools. */
export function tellFilaments(filaments: readonly FilamentRow[]): string {
  if (filaments.length === 0) return 'No filaments found.\n';
  return table(
    [
      { title: 'SPOOL', cell: ({ id }) => id },
      { title: 'TYPE', cell: ({ type }) => type },
      { title: 'COLOR', cell: ({ color }) => color },
      { title: 'REMAINING', cell: (spool) => `${spool.remaining_weight} g`, right: true },
      { title: 'TOTAL', cell: (spool) => `${spool.total_weight} g`, right: true },
    ],
    filaments,
  );
}

export function tellJobs(jobs: readonly JobRow[]): string {
  if (jobs.length === 0) return 'No jobs found.\n';
  return table(
    [
      { title: 'JOB', cell: ({ id }) => id },
      { title: 'STATUS', cell: ({ status }) => status },
      { title: 'PRINTER', cell: (job) => job.printer_id },
      { title: 'SPOOL', cell: (job) => job.filament_id },
      { title: 'WEIGHT', cell: (job) => `${job.print_weight_in_grams} g`, right: true },
      { title: 'CREATED', cell: (job) => minute(job.created_at) },
      { title: 'COMPLETED', cell: (job) => minute(job.completed_at) },
      // Last, since it may be long.
      { title: 'FILE', cell: ({ filepath }) => filepath },
    ],
    jobs,
  );
}

/** What a PrintRaft tells of its shop beyond what the original system does. */
type Known = Pick<MembershipAnswer, 'mode' | 'members' | 'waitingFor'>;
type Row = Readonly<{ name: string; alive: boolean; leads: boolean }>;

/** By name where there are names: on a LAN every workstation has the same address for HTTP, on its own loopback. */
function rowsOf(peers: readonly Peer[], leader: Leader | null, known: Known | null): readonly Row[] {
  if (known !== null)
    return known.members.map(({ name, reachable, leader }) => ({ name, alive: reachable, leads: leader }));
  return peers.map((peer) => ({
    name: formatAddress(peer),
    alive: peer.status === 'alive',
    leads: leader !== null && formatAddress(leader) === formatAddress(peer),
  }));
}

function tellRows(rows: readonly Row[]): string {
  if (rows.length === 0) return 'No workstations found: this one belongs to no shop yet.\n';
  return table(
    [
      { title: 'WORKSTATION', cell: ({ name }) => name },
      { title: 'STATUS', cell: ({ alive, leads }) => (alive ? 'alive' : 'dead') + (leads ? ', leader' : '') },
    ],
    rows,
  );
}

export function tellLeader(leader: Leader, known: Known | null = null): string {
  const name = known?.members.find(({ id }) => id === leader.node_id)?.name;
  return `The leader is ${visible(name ?? `${leader.node_id} on ${formatAddress(leader)}`)}.\n`;
}

export function tellPeers(peers: readonly Peer[], known: Known | null = null): string {
  return tellRows(rowsOf(peers, null, known));
}

export function tellStatus({ leader, peers }: NodeStatusAnswer, known: Known | null = null): string {
  const rows = rowsOf(peers, leader, known);
  if (rows.length === 0) return tellRows(rows);
  const alive = rows.filter((row) => row.alive).length;
  const are = `${alive} of ${rows.length} ${rows.length === 1 ? 'workstation' : 'workstations'} alive`;
  const led = known === null ? leader?.node_id : rows.find(({ leads }) => leads)?.name;
  const sentence = led === undefined ? `. ${whyUnled(known)}` : `, led by ${visible(led)}. ${changes(known)}`;
  return `${are}${sentence}\n\n${tellRows(rows)}`;
}

/** Having a leader is not enough for changes: a disk may hang. */
const changes = (known: Known | null) =>
  known?.mode === 'readingOnly' ? 'Reading only: the Shop screen says why.' : 'Changes can be made.';

function whyUnled(known: Known | null): string {
  if (known === null) return 'No leader found: the shop is reading only until most of them are back.';
  // Most of them may be in reach, and follow one that is not.
  if (known.waitingFor === null) return 'No leader found from here; if that lasts, check the network.';
  const names = visible(awaited(ENGLISH, known.waitingFor));
  return `No leader found: reading only here, waiting for ${names}. If they are on, check the network.`;
}

/** Epoch seconds as local time, to the minute; a dash where there is none, or none that a calendar has. */
export function minute(seconds: number | undefined): string {
  const date = new Date((seconds ?? Number.NaN) * 1000);
  if (Number.isNaN(date.getTime())) return '–';
  const two = (part: number) => String(part).padStart(2, '0');
  const day = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())}`;
}
