/** The build identifier, injected by the bundler. */
declare const __BUILD__: string;
/** The version in package.json. */
declare const __VERSION__: string;
