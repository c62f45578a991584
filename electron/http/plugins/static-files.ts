/** The console's files at `/`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance, FastifyReply } from 'fastify';
import { readTextFile } from '../../storage/files.ts';
import { CONSOLE_PATHS } from './security.ts';
import { breakOffUnread } from '../responses.ts';

/** Serves `directory`; where there is no console in it, `/` says how to make one. */
export async function registerConsole(app: FastifyInstance, directory: string | null): Promise<void> {
  if (directory === null || !existsSync(join(directory, 'index.html'))) {
    app.get('/', (_request, reply) =>
      reply
        .type('text/plain; charset=utf-8')
        .send('The web console has not been built. Run `npm run build` and restart the workstation.\n'),
    );
    return;
  }
  await app.register((files) => serveFiles(files, directory));
}

/** @param files a context of their own: its hook is for them alone */
async function serveFiles(files: FastifyInstance, directory: string): Promise<void> {
  files.addHook('onRequest', (_request, reply, done) => {
    breakOffUnread(reply.raw);
    done();
  });
  for (const path of CONSOLE_PATHS) {
    files.get(path, (_request, reply) => sendPage(reply, join(directory, 'index.html')));
  }
  await files.register(fastifyStatic, {
    root: directory,
    cacheControl: false,
    dotfiles: 'ignore',
    setHeaders: (response, path) => {
      // Vite puts a hash of the content into the names below assets/.
      const hashed = path.startsWith(join(directory, 'assets'));
      response.setHeader('cache-control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
    },
  });
}

/**
 * A build replaces the page under its name, and with another length. @fastify/static asks for a file's length and
 * opens it afterwards, so it would cut the new page short, or promise more than there is.
 */
async function sendPage(reply: FastifyReply, file: string): Promise<FastifyReply> {
  const page = await readTextFile(file);
  if (page === null) reply.callNotFound();
  else reply.type('text/html; charset=utf-8').header('cache-control', 'no-cache').send(page);
  return reply;
}
