/** The OpenAPI examples. Responses come from the real command handlers, so they stay current. */
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import {
  ADD_FILE,
  commandOf,
  type CommandStep,
  type Step,
  type StockStep,
  type UploadStep,
  WALKTHROUGH,
} from '#shared/sample/walkthrough.ts';
import type { Meta } from '#shared/domain/results.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { problemBody } from '../errors.ts';
import type { Example } from '../plugins/openapi.ts';
import { findRecord } from './collections.ts';
import { refusalToHttpError } from './errors.ts';
import { StockQuery, readStock } from './stock.ts';
import { toResponse, routeFor } from './writes.ts';

/** The time of the first step. */
const START = Date.UTC(2026, 4, 4, 8);
const ACTOR = { operator: 'Ada', workstation: 'Front desk' };

/** Runs the steps against an empty shop. The names sort in execution order. */
export function examples(): readonly Example[] {
  const tables = new Tables();
  let index = 0;
  return WALKTHROUGH.map((step, position) => {
    const label = { name: `step${String(position + 1).padStart(3, '0')}`, summary: step.summary };
    if ('stock' in step) return { ...label, ...stockExample(tables, index, step) };
    index += 1;
    const meta = { at: START + position * MINUTE_MS, index, actor: ACTOR };
    if ('upload' in step) return { ...label, ...uploadExample(tables, meta, step) };
    const command = CommandSchema.parse(commandOf(step));
    const { answer, changes, appends } = apply(tables, command, meta);
    tables.commit(changes, appends);
    const request = { ...label, ...requestFor(step) };
    if (!answer.ok) {
      const error = refusalToHttpError(answer.refusal);
      return { ...request, status: error.status, response: problemBody(error) };
    }
    const { body: response, status } = toResponse(tables, command, answer);
    return { ...request, status, response };
  });
}

function uploadExample(tables: Tables, meta: Meta, { upload: body }: UploadStep) {
  const { changes, appends } = apply(tables, ADD_FILE, meta);
  tables.commit(changes, appends);
  const response = { id: ADD_FILE.id, created: true, entity: findRecord(tables, 'files', ADD_FILE.id) };
  return {
    method: 'POST',
    path: '/api/v2/files',
    params: {},
    query: { name: ADD_FILE.name },
    body,
    status: 201,
    response,
  };
}

function stockExample(tables: Tables, index: number, { stock: query }: StockStep) {
  const response = JSON.parse(readStock(tables, index, StockQuery.parse(query))) as unknown;
  return { method: 'GET', path: '/api/v2/stock', params: {}, query, status: 200, response };
}

function requestFor(step: Step | CommandStep) {
  if ('command' in step) return { method: 'POST', path: '/api/v2/commands', params: {}, body: step.command };
  const { type, id, body } = step;
  const params: Readonly<Record<string, string>> = id === undefined ? {} : { id };
  return { ...routeFor(type), params, body };
}
