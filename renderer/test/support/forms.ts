/** Form definitions without their components. */
import type { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import {
  filamentDefaults,
  jobDefaults,
  printerDefaults,
  spoolDefaults,
} from '../../components/forms/schemas/defaults.ts';
import { endedJobEdit } from '../../components/forms/schemas/job-schemas.ts';
import { spoolMove } from '../../components/forms/schemas/entity-schemas.ts';
import { SCHEMAS } from '../../components/forms/schemas/use-schemas.ts';
import type { DecimalSeparator } from '../../components/forms/parse-input.ts';
import { buildWeighCommand } from '../../features/filament/forms/weigh-command.ts';

/** A form as `CommandForm` sees it: its fields, schema and command builder. */
export type Form = Readonly<{
  fields: readonly string[];
  schema: z.ZodType;
  command: (body: never) => CommandInput;
}>;

function form<S extends z.ZodType>(
  schema: S,
  fields: readonly string[],
  command: (body: z.output<S>) => CommandInput,
): Form {
  return { schema, fields, command };
}

const TOOLS = [{ tool: 0 }, { tool: 2 }];
const product = ['maker', 'material', 'colour', 'hex'];
const fieldsOf = (defaults: object) => Object.keys(defaults);

/** Returns all forms, keyed by command, for a decimal separator. */
export const formsOf = (decimal: DecimalSeparator): Readonly<Record<string, Form>> => {
  const schemas = SCHEMAS[decimal];
  return {
    'printer.create': form(
      schemas.printerCreate,
      ['id', ...fieldsOf(printerDefaults(decimal, null))],
      (body) => ({
        type: 'printer.create',
        ...body,
      }),
    ),
    'printer.edit': form(schemas.printerEdit, fieldsOf(printerDefaults(decimal, null)), (body) => ({
      type: 'printer.edit',
      id: 'P-1',
      ...body,
    })),
    'filament.edit': form(schemas.filamentEdit, fieldsOf(filamentDefaults(decimal, null)), (body) => ({
      type: 'filament.edit',
      id: 'F-1',
      ...body,
    })),
    'spool.create': form(
      schemas.spoolCreate,
      [
        'filament',
        ...product,
        'totalMg',
        'remainingMg',
        'id',
        'location',
        'count',
        ...fieldsOf(spoolDefaults(decimal, null)),
      ],
      (body) => ({ type: 'spool.create', ...body }),
    ),
    'spool.edit': form(schemas.spoolEdit, fieldsOf(spoolDefaults(decimal, null)), (body) => ({
      type: 'spool.edit',
      id: 'S-1',
      ...body,
    })),
    'spool.weigh': form(schemas.spoolWeigh, ['withReel', 'remainingMg', 'grossMg', 'note'], (body) => ({
      type: 'spool.weigh',
      id: 'S-1',
      ...body,
    })),
    'spool.move': form(spoolMove, ['to', 'location'], (body) => ({
      type: 'spool.move',
      id: 'S-1',
      ...body,
    })),
    'job.create': form(schemas.jobCreate, ['id', ...fieldsOf(jobDefaults(decimal, null))], (body) => ({
      type: 'job.create',
      ...body,
    })),
    'job.edit': form(schemas.jobEdit, fieldsOf(jobDefaults(decimal, null)), (body) => ({
      type: 'job.edit',
      id: 'J-1',
      ...body,
    })),
    'job.fail': form(schemas.jobFail(TOOLS), ['usedMg', 'tool2_usedMg'], (body) => ({
      type: 'job.fail',
      id: 'J-1',
      ...body,
    })),
    'job.reject': form(schemas.jobReject, ['badParts', 'reason', 'print'], (body) => ({
      type: 'job.reject',
      id: 'J-1',
      ...body,
    })),
    'job.edit of an ended job': form(endedJobEdit, ['file', 'note', 'customer'], (body) => ({
      type: 'job.edit',
      id: 'J-1',
      ...body,
    })),
    'spool.weigh with a reel': form(
      schemas.spoolWeighReel,
      ['withReel', 'remainingMg', 'grossMg', 'emptyReelMg', 'note'],
      (body) => buildWeighCommand('S-1', body),
    ),
    'job.cancel': form(
      schemas.jobCancel([
        { id: 'P-1', materials: [{ tool: 0 }] },
        { id: 'P-2', materials: TOOLS },
      ]),
      ['used0', 'used1', 'tool2_used1'],
      (body) => ({
        type: 'job.cancel',
        id: 'J-1',
        ...body,
      }),
    ),
  };
};
