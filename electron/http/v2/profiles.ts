/** `/api/v2/profiles`: the library files whose settings models are sliced with. A profile has its file's ID. */
import { z } from 'zod';
import { pageSchema, writeResponseSchema } from '#shared/contract/v2.ts';
import { isExperimental } from '#shared/domain/files/profiles.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { materialOf } from '#shared/domain/parts/plates.ts';
import { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { profilesOf } from '#shared/domain/slicing/tasks.ts';
import { bestReadiness } from '#shared/domain/slicing/workstations.ts';
import { Id } from '#shared/domain/text.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { refusalToHttpError } from './errors.ts';
import { IdParams, OperatorHeaders, problems, ReadQuery } from './schemas.ts';

const PATH = '/api/v2/profiles';
const config = { permission: 'files.manage' } as const;

const review = z
  .boolean()
  .meta({ description: "Whether a model's first slice waits for a person's approval." });
const Profile = z.object({
  id: z.string(),
  fileId: z.string(),
  name: z.string(),
  printerModel: z.string().nullable(),
  nozzleUm: z.int().nullable(),
  material: z.string().nullable(),
  review,
  test: z
    .object({ state: z.enum(['passed', 'failed', 'pending', 'noSlicer']), problem: SliceProblem.nullable() })
    .nullable()
    .meta({
      description:
        'The result of the test slice that a Bambu Studio or OrcaSlicer profile must pass. Null for other profiles. `noSlicer` until a workstation has found the program, which takes a few seconds at first.',
    }),
});

const TEST_STATES = {
  ready: 'passed',
  failed: 'failed',
  untested: 'pending',
  wrongVersion: 'noSlicer',
  missing: 'noSlicer',
} as const;

function testOf(shop: Workstation['shop'], file: LibraryFile): z.output<typeof Profile>['test'] {
  if (!isExperimental(file)) return null;
  const readiness = bestReadiness(shop, file, () => true);
  return {
    state: TEST_STATES[readiness.code],
    problem: ('problem' in readiness && readiness.problem) || null,
  };
}

function listProfiles({ shop }: Workstation): z.output<typeof Profile>[] {
  return profilesOf(shop).map((file) => {
    const { id, name, printerModel, nozzleUm, profile } = file;
    const material = materialOf(shop, { fileId: id, plateIndex: null });
    return {
      id,
      fileId: id,
      name,
      printerModel,
      nozzleUm,
      material,
      review: profile === 'review',
      test: testOf(shop, file),
    };
  });
}

async function setProfile(
  workstation: Workstation,
  id: string,
  profile: LibraryFile['profile'],
  operator?: string,
) {
  const result = await workstation.execute(
    { type: 'file.edit', id, profile },
    operator === undefined ? {} : { operator },
  );
  if (!result.ok) throw refusalToHttpError(result.refusal);
}

export function registerProfiles(app: ZodApp): void {
  app.get(PATH, {
    schema: {
      summary: 'List the profiles that models are sliced with.',
      querystring: ReadQuery,
      response: { 200: pageSchema(Profile), ...problems() },
    },
    handler: async ({ workstation, query }) => {
      await awaitConsistency(workstation, query.consistency);
      return { items: listProfiles(workstation), next: null, index: workstation.appliedIndex };
    },
  });
  app.post(PATH, {
    config,
    schema: {
      summary: 'Slice new parts like a library file from PrusaSlicer, OrcaSlicer or Bambu Studio.',
      description:
        'The new profile replaces the one for the same printer model, nozzle and material, once its `test` has passed. Repeating the request is safe, and retries a failed test.',
      headers: OperatorHeaders,
      body: z.strictObject({ fileId: Id, review: review.default(true) }),
      response: { 201: writeResponseSchema(Profile), ...problems(404, 422, 504) },
    },
    handler: async ({ workstation, headers, body: { fileId: id, review } }, reply) => {
      await setProfile(workstation, id, review ? 'review' : 'automatic', headers.operator);
      reply.code(201);
      return { id, entity: listProfiles(workstation).find((profile) => profile.id === id) ?? null };
    },
  });
  app.delete(`${PATH}/:id`, {
    config,
    schema: {
      summary: 'Stop slicing with a profile. Its file and the plates that it made stay.',
      params: IdParams,
      headers: OperatorHeaders,
      response: { 204: z.undefined(), ...problems(404, 504) },
    },
    handler: async ({ workstation, headers, params }, reply) => {
      await setProfile(workstation, params.id, null, headers.operator);
      return reply.code(204).send();
    },
  });
}
