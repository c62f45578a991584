import { expect, it, onTestFinished } from 'vitest';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { call, serveSolo } from '../../test/support/http.ts';
import { digest } from '../auth/hashing.ts';

it('lets an operator, and nobody below, make a profile of a file that PrusaSlicer sliced', async () => {
  const served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
  for (const scope of ['operator', 'submitter'] as const)
    served.solo.report({ type: 'token.create', name: scope, scope, tokenHash: digest(scope) });
  served.solo.report(file('proven'));
  served.solo.report(file('cura', { slicer: 'Cura' }));
  const send = (method: string, path: string, body?: object, token = 'operator') =>
    call(served, method, `/api/v2/profiles${path}`, body, { authorization: `Bearer ${token}` });
  const id = fileId('proven');

  expect((await send('POST', '', { fileId: id }, 'submitter')).status).toBe(403);
  expect((await send('POST', '', { fileId: id, slicer: '/bin/sh' })).status).toBe(400);
  expect((await send('POST', '', { fileId: fileId('missing') })).status).toBe(404);
  expect(await send('POST', '', { fileId: fileId('cura') })).toMatchObject({
    status: 422,
    body: { code: 'notProfile' },
  });
  expect(await send('POST', '', { fileId: id })).toMatchObject({
    status: 201,
    body: { id, entity: { review: true, test: null } },
  });
  expect((await send('POST', '', { fileId: id, review: false })).status).toBe(201);
  expect((await send('GET', '')).body).toMatchObject({
    items: [{ id, printerModel: 'MK4S', material: 'PLA', review: false }],
  });
  expect((await send('DELETE', `/${id}`)).status).toBe(204);
  expect((await send('GET', '')).body).toMatchObject({ items: [] });
});
