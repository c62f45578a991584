/**
 * `/octoprint/`: as much of OctoPrint's API (https://docs.octoprint.org/en/master/api/) as PrusaSlicer, OrcaSlicer and
 * Cura need to treat the shop as one printer that is always ready.
 */
import { randomUUID } from 'node:crypto';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { formatBlocker, formatFix } from '#shared/contract/blocker-messages.ts';
import { isSuperseded } from '#shared/contract/health-messages.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { nameOf, principalId } from '#shared/domain/access/permissions.ts';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema, type SingleInput } from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import { linesNamedIn } from '#shared/domain/orders/named-line.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { slicingBlocker } from '#shared/domain/preflight/job-blockers.ts';
import { PlateIndex } from '#shared/domain/quantities.ts';
import type { Refusal } from '#shared/domain/results.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { jobFieldsFromName } from '../../api/uploaded-job.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { createConcurrencyLimit } from '../concurrency-limit.ts';
import { toHttpError } from '../error-handler.ts';
import { HttpError } from '../errors.ts';
import { setAccess } from '../plugins/authentication.ts';
import { allowSlowBody } from '../plugins/protocol.ts';
import { disableCaching } from '../plugins/security.ts';
import { LIBRARY_STATUS, UPLOADS } from '../v2/files.ts';
import { admit, identify, type IntegrationOptions } from './access.ts';
import { receiveForm, type UploadForm } from './upload-form.ts';
import { formatProblems } from '#shared/contract/mixed-messages.ts';
import { returnedPlates } from '#shared/domain/parts/returned-plates.ts';

const PREFIX = '/octoprint/api';

const FIXED_RESPONSES = {
  // PrusaSlicer requires `text` to begin with "OctoPrint".
  version: { api: '0.1', server: '1.10.0', text: 'OctoPrint (PrintRaft)' },
  settings: {
    feature: { sdSupport: false },
    // This makes Cura send a UFP, which unlike its G-code names the material and has a picture.
    plugins: { UltimakerFormatPackage: { installed: true, installed_version: '1.0.0' } },
  },
  printerprofiles: {
    profiles: {
      _default: { id: '_default', name: 'PrintRaft', model: 'PrintRaft', current: true, default: true },
    },
  },
  printer: {
    state: {
      text: 'Operational',
      flags: {
        operational: true,
        ready: true,
        printing: false,
        pausing: false,
        paused: false,
        cancelling: false,
        error: false,
        closedOrError: false,
      },
    },
  },
  job: {
    state: 'Operational',
    job: { file: { name: null } },
    progress: { completion: null, printTime: null, printTimeLeft: null },
  },
};

const Flag = z.stringbool().catch(false);
const Fields = z.object({
  print: Flag,
  select: Flag,
  plateindex: z.coerce.number().pipe(PlateIndex).optional(),
});
const Select = z.object({ command: z.literal('select'), print: z.boolean().default(false) });

/** The job for one upload. The idempotency key makes it the same job however often it is requested. */
type Submission = Readonly<{ command: SingleInput | null; key: string }>;
const MAX_REMEMBERED_UPLOADS = 256;

export function registerOctoPrint(app: FastifyInstance, options: IntegrationOptions): void {
  void app.register(
    (scope, _options, done) => {
      setAccess(scope, 'integration');
      disableCaching(scope);
      scope.addHook('onRequest', async ({ headers }, reply) => {
        admit(
          options.auth,
          await identify(options, 'slicer', String(headers['x-api-key'])),
          reply,
          'own.view',
        );
        requireCurrentShop(reply.request);
      });
      scope.addContentTypeParser('*', (_request, _body, parsed) => parsed(null));
      scope.setErrorHandler((error, _request, reply) => {
        const { status, headers, message } = describeError(error, options.log);
        // Cura shows the first 100 characters, and only for exactly this type.
        return reply.code(status).headers(headers).type('text/plain').send(Buffer.from(message));
      });
      for (const [path, body] of Object.entries(FIXED_RESPONSES)) scope.get(`/${path}`, () => body);
      scope.post('/login', ({ workstation: { shop, principal } }) => ({
        name: nameOf(shop, principal) || 'PrintRaft',
      }));
      registerUploads(scope);
      done();
    },
    { prefix: PREFIX },
  );
}

/** A job that is sent to a superseded shop would never reach the people who print it. */
function requireCurrentShop({ workstation }: FastifyRequest): void {
  if (isSuperseded(workstation.health()))
    throw new HttpError(
      503,
      'This shop was recovered on another computer. Send the file there, or ask an admin.',
    );
}

function registerUploads(app: FastifyInstance): void {
  const config = { permission: 'files.upload' } as const;
  const limit = createConcurrencyLimit(UPLOADS);
  const recent = new Map<string, Submission>();
  // Cura uploads `a.ufp` and then selects `a.gcode`.
  const keyOf = ({ workstation }: FastifyRequest, name: string) =>
    `${principalId(workstation.principal)}/${name.replace(/\.ufp$/, '.gcode')}`;
  const remember = (key: string, submission: Submission) => {
    recent.delete(key);
    const [oldest = key] = recent.set(key, submission).keys();
    if (recent.size > MAX_REMEMBERED_UPLOADS) recent.delete(oldest);
  };

  app.post('/files/local', { config }, async (request, reply) => {
    const release = limit.acquire(request.workstation.principal);
    allowSlowBody(request.raw);
    const form = await receiveForm(request.raw, request.workstation.library).finally(release);
    // The upload may have taken minutes.
    requireCurrentShop(request);
    const { name } = form;
    const fields = Fields.safeParse(form.fields).data;
    if (fields === undefined) throw notQueued('The plate number must be 1 or higher.');
    const isMixed = isReturnedPlate(request.workstation.shop, form.file);
    const command = isMixed ? null : forLine(request.workstation, name, jobFor(form, fields.plateindex));
    const submission = { command, key: randomUUID() };
    remember(keyOf(request, name), submission);
    // A line's file is printed because it was ordered.
    const isQueued = fields.print || command?.type === 'order.fill';
    if (isQueued) await submit(request, submission);
    const unprintable = command && describeUnprintable(request.workstation.shop, command);
    // Slicers show nothing of a successful response.
    if (unprintable !== null)
      throw new HttpError(422, `${isQueued ? 'Queued' : 'Saved'}, but ${unprintable}`);
    const resource = `http://${request.host}${PREFIX}/files/local/${encodeURIComponent(name)}`;
    return reply
      .code(201)
      .header('location', resource)
      .send({
        done: true,
        effectiveSelect: fields.select || fields.print,
        effectivePrint: fields.print,
        files: { local: { name, path: name, origin: 'local', refs: { resource } } },
      });
  });

  app.post<{ Params: { name: string } }>('/files/local/:name', { config }, async (request, reply) => {
    const select = Select.safeParse(request.body).data;
    if (select === undefined) throw new HttpError(400, 'PrintRaft supports only the "select" command.');
    const submission = recent.get(keyOf(request, request.params.name));
    if (submission === undefined)
      throw new HttpError(404, 'This file was not uploaded recently. Send it again.');
    if (select.print) await submit(request, submission);
    return reply.code(204).send();
  });
}

/** A plate with PrintRaft's names has been queued for its orders as it arrived. Throws if anything is wrong with it. */
function isReturnedPlate(shop: State, file: UploadForm['file']): boolean {
  const plates = returnedPlates(shop, file);
  const problems = plates.flatMap((plate) => formatProblems(ENGLISH, plate));
  if (problems.length === 0) return plates.length > 0;
  const text = problems.join(' ');
  throw plates.some(({ isQueued }) => isQueued) ? new HttpError(422, `Queued. ${text}`) : notQueued(text);
}

function jobFor({ file, name }: UploadForm, requestedPlate: number | undefined) {
  // G-code holds one plate, whichever number it had in the slicer.
  const plateIndex = file.format === '3mf' ? requestedPlate : undefined;
  return {
    type: 'job.create' as const,
    fileId: file.id,
    ...(plateIndex && { plateIndex }),
    ...jobFieldsFromName(file, name, plateIndex),
  };
}

/** A file with an order's number in its name fills that order's personalised line, instead of making a job. */
function forLine(
  { shop }: FastifyRequest['workstation'],
  name: string,
  job: ReturnType<typeof jobFor>,
): SingleInput {
  const [named, another] = linesNamedIn(shop, shop.orders.values(), name);
  if (named === undefined) return job;
  if (another) throw notQueued("Several lines fit. Add the buyer's text to the name.");
  const { fileId, plateIndex, material } = job;
  return { type: 'order.fill', id: named.order.id, line: named.line.id, fileId, plateIndex, material };
}

async function submit({ workstation }: FastifyRequest, { command, key }: Submission): Promise<void> {
  if (command === null) return;
  const result = await workstation.execute(command, { key });
  if (!result.ok) throw notQueued(describeRefusal(result.refusal));
}

/** Says why no printer can take the job's file as it is, and what to do. Returns null if one can, even if not now. */
function describeUnprintable(shop: State, command: SingleInput): string | null {
  // A plain upload creates no job, so try the command without committing it.
  const meta = { at: Date.now(), index: 0, actor: { operator: '', workstation: '' } };
  const { changes } = apply(shop, CommandSchema.parse(command), meta);
  const job = changes.find((change) => change.table === 'jobs')?.entity;
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const blocker = job && slicingBlocker(new ShopFacts(shop), job, printers);
  if (!blocker) return null;
  const fix =
    blocker.code === 'format' ? formatFix(ENGLISH, blocker) : ENGLISH.t('blockers.fixes.sliceForShop');
  return `${formatBlocker(ENGLISH, blocker)}. ${fix}.`;
}

/** Not 409, for which Cura shows a text of its own. */
const notQueued = (reason: string) => new HttpError(422, `Saved to Files, but not queued. ${reason}`);

function describeRefusal(refusal: Refusal): string {
  if (refusal.code !== 'fileIncomplete') return formatRefusal(ENGLISH, refusal);
  return refusal.params.missing.includes('weightMg')
    ? 'The file states no filament weight. Create the job in PrintRaft.'
    : 'Add the material to the file name, as in box_PLA, and send again.';
}

function describeError(error: unknown, log: Logger): HttpError {
  if (error instanceof LibraryError) return new HttpError(LIBRARY_STATUS[error.code], error.message);
  if (error instanceof Unavailable)
    return new HttpError(
      503,
      'PrintRaft cannot save changes right now. Check that its workstations are on, and send again.',
    );
  if (error instanceof UnknownOutcome)
    return new HttpError(
      504,
      'PrintRaft could not confirm the upload. Check the queue before you send it again.',
    );
  return toHttpError(error, false, () => true, log);
}
