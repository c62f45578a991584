/** Serves the web UI at `/`. It is public, because it holds no data and shows the sign-in page. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance, FastifyReply } from 'fastify';
import { readTextFile } from '../../platform/files.ts';
import { UI_PATHS } from './security.ts';
import { abortWhenStalled } from '../responses.ts';
import { setAccess } from './authentication.ts';

/** Serves `directory`, or build instructions if the UI has not been built. */
export async function registerWebUi(app: FastifyInstance, directory: string | null): Promise<void> {
  if (directory === null || !existsSync(join(directory, 'index.html'))) {
    app.get('/', { config: { access: 'public' } }, (_request, reply) =>
      reply
        .type('text/plain; charset=utf-8')
        .send('The web UI has not been built. Run `npm run build` and restart the workstation.\n'),
    );
    return;
  }
  await app.register((files) => serveFiles(files, directory));
}

/** @param files an encapsulated scope, so that the hook applies only to static files */
async function serveFiles(files: FastifyInstance, directory: string): Promise<void> {
  setAccess(files, 'public');
  files.addHook('onRequest', (_request, reply, done) => {
    abortWhenStalled(reply.raw);
    done();
  });
  for (const path of UI_PATHS) {
    files.get(path, (_request, reply) => sendPage(reply, join(directory, 'index.html')));
  }
  await files.register(fastifyStatic, {
    root: directory,
    cacheControl: false,
    dotfiles: 'ignore',
    setHeaders: (reply, path) => {
      // Vite puts a content hash in file names under assets/.
      const hashed = path.startsWith(join(directory, 'assets'));
      reply.header('cache-control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
    },
  });
}

/**
 * Reads the page in one go, because a rebuild can replace it. The static plugin stats a file before opening
 * it and could send the wrong Content-Length.
 */
async function sendPage(reply: FastifyReply, file: string): Promise<FastifyReply> {
  const page = await readTextFile(file);
  if (page === null) reply.callNotFound();
  else reply.type('text/html; charset=utf-8').header('cache-control', 'no-cache').send(page);
  return reply;
}
