/**
 * How bundles for Node are written: V8 keeps the text of all that it runs in memory, at two bytes a letter where a single
 * one is not ASCII. Names stay, so that `crash.txt` can be read.
 */
import type { Plugin, UserConfig } from 'vite';

type Output = Exclude<
  NonNullable<NonNullable<UserConfig['build']>['rolldownOptions']>['output'],
  undefined | readonly unknown[]
>;

/** Without white space, and comments but for licences. */
export const small: Output = {
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: true, asciiOnly: true } },
  comments: { legal: true, annotation: false, jsdoc: false },
};

/**
 * What the packages bring along for ways of using them that are not ours, a fifth of all text: Fastify's compilers of schemas
 * (ours are zod's), its way of being called without a network, and the lists of files of `@fastify/static`.
 */
const UNUSED = new Set([
  ...['@fastify/ajv-compiler', '@fastify/fast-json-stringify-compiler', 'light-my-request', 'glob'],
]);

/** Leaves empty modules in their place. */
export function withoutUnused(): Plugin {
  const EMPTY = '\0unused';
  return {
    name: 'without-unused',
    enforce: 'pre',
    resolveId: (id) => (UNUSED.has(id) ? EMPTY : null),
    load: (id) => (id === EMPTY ? 'export {};' : null),
  };
}

/** Tells Node that the `.js` files of the folder are CommonJS, unlike those of the project around it. */
export function commonJs(): Plugin {
  return {
    name: 'common-js',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' });
    },
  };
}

/** What is left are names in licences. */
export function ascii(): Plugin {
  return {
    name: 'ascii',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk') file.code = file.code.replace(/[^\0-\x7f]/g, escaped);
    },
  };
}

const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
