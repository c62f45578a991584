/** The build identifier, injected by the bundler. */
declare const __BUILD__: string;
