/** The pictures and files of prints. Their records have the same routes as any other collection. */
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import { formatLibraryError } from '#shared/contract/library.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { findRecord } from './collections.ts';
import { refusalToHttpError } from './errors.ts';
import { LIBRARY_STATUS } from './files.ts';
import { problemToHttpError } from './printers.ts';
import { Binary, IdParams, mediaResponse, OperatorHeaders, problems } from './schemas.ts';

const PATH = '/api/v2/prints/:id';

export function registerPrintFiles(app: ZodApp): void {
  app.get(`${PATH}/thumbnail`, {
    schema: {
      summary: "Get a print's picture, as PNG or JPEG.",
      description: 'It comes from the library, or else from the printer while that has the file.',
      params: IdParams,
      response: { 200: mediaResponse('image/*', Binary), ...problems(404) },
    },
    handler: async (request, reply) => {
      await requirePrint(request, request.params.id);
      const picture = await request.workstation.printers.printThumbnail(request.params.id);
      if (picture === null) throw new HttpError(404, 'This print has no picture.', {}, 'noThumbnail');
      return reply.type(picture.type).header('cache-control', 'private, max-age=3600').send(picture.bytes);
    },
  });
  app.get(`${PATH}/photo`, {
    schema: {
      summary: "Get the photo that the printer's camera took when the print ended.",
      description:
        "It exists once the print's `photoAt` is set, a few seconds after the end, and until newer photos need its space.",
      params: IdParams,
      response: { 200: mediaResponse('image/jpeg', Binary), ...problems(404) },
    },
    handler: async (request, reply) => {
      await requirePrint(request, request.params.id);
      const photo = await request.workstation.printers.printPhoto(request.params.id);
      if (photo === null) throw new HttpError(404, 'This print has no photo.', {}, 'noPhoto');
      return reply.type(photo.type).header('cache-control', 'private, max-age=3600').send(photo.bytes);
    },
  });
  app.post(`${PATH}/save`, {
    config: { permission: 'files.upload' },
    schema: {
      summary: "Copy an outside print's file from its printer into the library.",
      description: "Sets the print's `fileId`, so that it can be printed again. Repeating it is safe.",
      params: IdParams,
      headers: OperatorHeaders,
      response: { 200: z.object({ fileId: z.string() }), ...problems(404, 409, 413, 422, 502, 504, 507) },
    },
    handler: async (request) => {
      const { workstation, params, headers } = request;
      await requirePrint(request, params.id);
      const saved = await workstation.printers.savePrintFile(params.id, { operator: headers.operator });
      if (saved.ok) return { fileId: saved.fileId };
      if ('problem' in saved) throw problemToHttpError(saved.problem);
      const { error } = saved;
      throw new HttpError(LIBRARY_STATUS[error], formatLibraryError(ENGLISH, error), {}, error);
    },
  });
}

async function requirePrint({ workstation }: Pick<FastifyRequest, 'workstation'>, id: string): Promise<void> {
  const exists = () => findRecord(workstation.shop, 'prints', id) !== undefined;
  if (!exists()) await workstation.barrier();
  if (!exists()) throw refusalToHttpError({ code: 'notFound', params: { kind: 'print', id } });
}
