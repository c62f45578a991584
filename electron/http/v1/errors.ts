/** Maps refusals to the statuses and messages of the original API. */
import type { FastifyRequest } from 'fastify';
import { isJsonObject } from '#shared/contract/json-object.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { Kind, Refusal } from '#shared/domain/results.ts';
import { formatIssues, formatIssue } from '../../api/clients/format-issues.ts';
import { type ValidationFailure, validationFailure } from '../plugins/validation.ts';
import { HttpError } from '../errors.ts';

/** The original API calls a spool a filament. */
const KIND_LABELS: Readonly<Record<Kind, string>> = {
  printer: 'Printer',
  spool: 'Filament',
  filament: 'Filament product',
  job: 'Job',
  print: 'Print',
  file: 'File',
  task: 'Task',
  order: 'Order',
  product: 'Product',
  part: 'Part',
  user: 'User',
  token: 'Token',
  secret: 'Secret',
  store: 'Store',
  channel: 'Channel',
  activity: 'Activity',
};

export function toGrams(mg: number): number {
  return mg / 1000;
}

export function refusalToHttpError(refusal: Refusal): HttpError {
  switch (refusal.code) {
    case 'duplicateId':
      return refusal.params.kind === 'job'
        ? new HttpError(409, 'Job ID already exists')
        : new HttpError(400, invalidId(refusal.params.kind));
    case 'notFound':
      return new HttpError(404, `${KIND_LABELS[refusal.params.kind]} not found`);
    case 'retired':
      return new HttpError(400, `${KIND_LABELS[refusal.params.kind]} ${refusal.params.id} is retired`);
    case 'duplicateProduct':
      return new HttpError(400, `Filament product exists already as ${refusal.params.id}`);
    case 'inUse':
      return new HttpError(
        400,
        `${KIND_LABELS[refusal.params.kind]} ${refusal.params.id} is in use by ${refusal.params.by}`,
      );
    case 'insufficientFilament': {
      const { availableMg, requiredMg } = refusal.params;
      return new HttpError(
        400,
        `Insufficient filament. Available: ${toGrams(availableMg)}g, Required: ${toGrams(requiredMg)}g`,
      );
    }
    case 'printerBusy':
      return new HttpError(400, 'Printer is currently busy with another job');
    case 'invalidTransition':
      return new HttpError(400, `Invalid status transition: ${refusal.params.from} → ${refusal.params.to}`);
    case 'closedToV1':
    case 'connectedToV1':
    case 'inConnectedPrinter':
    case 'wouldStart':
      return new HttpError(409, formatRefusal(ENGLISH, refusal));
    default:
      return new HttpError(400, formatRefusal(ENGLISH, refusal));
  }
}

/** The message for a duplicate or invalid ID. */
function invalidId(kind: Kind): string {
  return `Invalid or duplicate ${KIND_LABELS[kind].toLowerCase()} ID`;
}

/**
 * An error handler that gives validation errors their `/api/v1` wording and passes every error on.
 * @param created the kind of record the route creates, if the original has a message for its invalid id
 */
export function legacyValidationErrors(created?: Kind) {
  return (error: unknown, request: FastifyRequest): never => {
    const failure = validationFailure(error, request);
    throw failure === null ? error : new HttpError(400, validationMessage(failure, created));
  };
}

function validationMessage({ part, input, issues }: ValidationFailure, created?: Kind): string {
  const details = formatIssues({ issues });
  if (part === 'Header') return details;
  if (part !== 'Body') return `${part}: ${details}`;
  if (!isJsonObject(input)) return 'The body must be a JSON object';
  const fields = new Set(issues.map(({ path }) => String(path[0])));
  const missing = [...fields].filter((field) => !Object.hasOwn(input, field));
  const idIssue = issues.find(({ path }) => path[0] === 'id');
  if (created !== undefined && idIssue !== undefined)
    return `${invalidId(created)}: id ${missing.includes('id') ? 'is missing' : formatIssue(idIssue)}`;
  return missing.length > 0 ? `Missing required fields: ${missing.join(', ')}` : details;
}
