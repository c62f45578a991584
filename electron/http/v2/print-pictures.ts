/** The pictures of prints. Their records have the same routes as any other collection. */
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { requirePrint } from './requests.ts';
import { Binary, IdParams, mediaResponse, problems } from './schemas.ts';

const PATH = '/api/v2/prints/:id';

export function registerPrintPictures(app: ZodApp): void {
  app.get(`${PATH}/thumbnail`, {
    schema: {
      summary: "Get a print's picture, as PNG or JPEG.",
      description: 'It comes from the library, or else from the printer while that has the file.',
      params: IdParams,
      response: { 200: mediaResponse('image/*', Binary), ...problems(404) },
    },
    handler: async ({ workstation, params }, reply) => {
      await requirePrint(workstation, params.id);
      const picture = await workstation.request('printThumbnail', { print: params.id });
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
    handler: async ({ workstation, params }, reply) => {
      await requirePrint(workstation, params.id);
      const photo = await workstation.request('printPhoto', { print: params.id });
      if (photo === null) throw new HttpError(404, 'This print has no photo.', {}, 'noPhoto');
      return reply.type(photo.type).header('cache-control', 'private, max-age=3600').send(photo.bytes);
    },
  });
}
