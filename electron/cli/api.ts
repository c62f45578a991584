/** Typed wrappers for the REST endpoints that the CLI uses. */
import {
  FilamentList,
  JobList,
  LeaderResponse,
  NodeStatusResponse,
  PeersResponse,
  PrinterList,
} from '#shared/contract/v1.ts';
import {
  type DateOrder,
  type DecimalMark,
  type ImportOptions,
  exportPath,
  type ExportTarget,
  type FileKind,
} from '#shared/contract/import-export.ts';
import { ImportResponse } from '#shared/contract/imports.ts';
import { type MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { CliError } from './errors.ts';
import type { RestClient } from './client.ts';

type NewPrinter = Readonly<{ id: string; company: string; model: string }>;
/** Weights in grams. */
type NewFilament = Readonly<{
  id: string;
  type: string;
  color: string;
  total: number;
  remaining: number;
}>;
type NewJob = Readonly<{
  id: string;
  printer: string;
  filament: string;
  file: string;
  weight: number;
}>;

/** Whatever is omitted is detected from the file. Each item of `map` is `HEADER=FIELD`. */
export type ImportSettings = Readonly<{
  kind?: FileKind;
  map?: readonly string[];
  dateOrder?: DateOrder;
  decimal?: DecimalMark;
  sheet?: string;
  keep?: ImportOptions['keep'];
  confirmWeights?: true;
  confirmRepeats?: true;
  confirmPrices?: true;
  cancelled?: readonly string[];
}>;

export type ShopApi = ReturnType<typeof createShopApi>;

const MEMBERSHIP = '/api/v2/membership';

/** How a valid export starts. CSV starts with a byte order mark. */
const EXPORT_PREFIX = { csv: '\uFEFF', json: '{"format":"printraft-export"' } as const;

function importPath(settings: ImportSettings, dryRun: boolean): string {
  const {
    kind,
    map = [],
    dateOrder,
    decimal,
    sheet,
    keep,
    confirmWeights,
    confirmRepeats,
    confirmPrices,
    cancelled = [],
  } = settings;
  const query = new URLSearchParams();
  for (const pair of map) query.append('map', pair);
  if (dateOrder !== undefined) query.set('dateOrder', dateOrder);
  if (decimal !== undefined) query.set('decimal', decimal);
  if (sheet !== undefined) query.set('sheet', sheet);
  if (keep !== undefined) query.set('keep', keep);
  if (confirmWeights) query.set('weights', 'confirmed');
  if (confirmRepeats) query.set('repeats', 'confirmed');
  if (confirmPrices) query.set('prices', 'confirmed');
  for (const number of cancelled) query.append('cancelled', number);
  if (dryRun) query.set('dryRun', 'true');
  return `/api/v2/import/${kind ?? 'auto'}${query.size > 0 ? '?' : ''}${query.toString()}`;
}

/** All methods reject with CliError. */
export function createShopApi({ read, query, text, write, writeWithResult, writeWithoutRetry }: RestClient) {
  async function sendAction(body: MembershipAction, hint: string, slow?: true) {
    const result = await writeWithoutRetry({
      method: 'POST',
      path: MEMBERSHIP,
      body,
      schema: MembershipResult,
      hint,
      slow,
    });
    if (!result.ok) throw new CliError('refused', result.message);
    return result;
  }

  return {
    /** Returns one table as CSV, or everything as JSON. */
    exportFile: (name: ExportTarget | 'activity', consistency: 'linearizable' | 'local') =>
      text(
        `/api/v2/${exportPath(name)}?consistency=${consistency}`,
        EXPORT_PREFIX[name === 'everything' ? 'json' : 'csv'],
      ),
    /** Dry run of `importFile`. */
    previewImport: (settings: ImportSettings, file: Uint8Array) =>
      query({ method: 'POST', path: importPath(settings, true), file }, ImportResponse),
    /** Imports a file, or nothing if it has errors. */
    importFile: (settings: ImportSettings, file: Uint8Array) =>
      writeWithResult({ method: 'POST', path: importPath(settings, false), file }, ImportResponse),
    printers: () => read('/api/v1/printers', PrinterList),
    addPrinter: (printer: NewPrinter) => write('POST', '/api/v1/printers', printer),
    filaments: () => read('/api/v1/filaments', FilamentList),
    addFilament: ({ total, remaining, ...filament }: NewFilament) =>
      write('POST', '/api/v1/filaments', {
        ...filament,
        total_weight_in_grams: total,
        remaining_weight_in_grams: remaining,
      }),
    /** Optionally filtered by status (case-insensitive). */
    jobs: (status?: string) =>
      read(
        status === undefined ? '/api/v1/jobs' : `/api/v1/jobs?status=${encodeURIComponent(status)}`,
        JobList,
      ),
    addJob: ({ id, printer, filament, file, weight }: NewJob) =>
      write('POST', '/api/v1/jobs', {
        id,
        printer_id: printer,
        filament_id: filament,
        filepath: file,
        print_weight_in_grams: weight,
      }),
    setJobStatus: (id: string, status: string) =>
      write('PATCH', `/api/v1/jobs/${encodeURIComponent(id)}/status`, { status }),
    status: () => read('/NodeStatus', NodeStatusResponse),
    leader: () => read('/leader', LeaderResponse).catch(noLeader),
    peers: () => read('/peers', PeersResponse),
    /** The shop's members, or the join state if the workstation is not in a shop. */
    membership: () => read(MEMBERSHIP, MembershipResponse),
    /** Performs a membership action. Resolves with the invitation, if it created one. */
    manage: async (action: MembershipAction) => {
      const { invitation } = await sendAction(
        action,
        'Check with "printraft members" or "printraft invitations".',
      );
      return invitation;
    },
    /** Like `manage`, for the recovery actions, which can take minutes in a large shop. */
    recover: (action: MembershipAction) => sendAction(action, 'Check with "printraft status".', true),
  };
}

/** `/leader` returns 404 when there is no majority, where other endpoints return 503. */
function noLeader(cause: unknown): never {
  if (!(cause instanceof CliError) || cause.reason !== 'refused') throw cause;
  throw new CliError('unavailable', cause.message, { cause });
}
