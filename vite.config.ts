/**
 * `vite build` builds the page into dist/page and the server into dist/server. The library has its own
 * script, scripts/build-library.mjs.
 */
import { defineConfig, type EnvironmentOptions, type Plugin } from "vite";
import { VitePWA } from "vite-plugin-pwa";
import solid from "vite-plugin-solid";
import {
  computeBuildId,
  inlineFileGuard,
  integrityOf,
  precompress,
  repeatableImports,
} from "./scripts/loading-plugins.ts";

/** For src/worker/messaging/messages.ts. */
const define = { injectedBuildId: computeBuildId() };

/** Writes the names and hashes of all files of the app into the service worker, which stores them. */
const serviceWorker = VitePWA({
  strategies: "injectManifest",
  srcDir: "src/worker/service-worker",
  filename: "service-worker.ts",
  // The page registers it (src/worker/page/app-updates.ts), and public/ has the manifest.
  injectRegister: false,
  manifest: false,
  injectManifest: {
    globPatterns: ["**/*.{css,html,js,svg}"],
    // These are for other websites, and for a change of domain.
    globIgnores: ["embed*", "**/village*", "handover-worker.js"],
    rollupFormat: "iife",
  },
  integration: {
    beforeBuildServiceWorker: ({ injectManifest, outDir }) => {
      injectManifest.manifestTransforms = [
        (files) => ({
          manifest: files.map((file) => ({ ...file, integrity: integrityOf(outDir, file.url) })),
        }),
      ];
    },
    configureCustomSWViteBuild: (build) => {
      build.logLevel = "warn";
      build.define = { ...build.define, ...define };
    },
  },
}).map((plugin): Plugin => ({ ...plugin, applyToEnvironment: ({ name }) => name === "client" }));

/**
 * A script for other websites. It is one file and no module, because the frame has no origin and can load
 * no modules, and it leaves no global names in the host page.
 */
const embedScript = (input: string, fileName: string): EnvironmentOptions => ({
  consumer: "client",
  build: {
    emptyOutDir: false,
    copyPublicDir: false,
    rolldownOptions: { input, output: { format: "iife", entryFileNames: fileName } },
  },
});

export default defineConfig({
  plugins: [
    solid({ solid: { moduleName: "/src/ui/base/own-nodes.ts" } }),
    serviceWorker,
    inlineFileGuard(),
    repeatableImports(),
    precompress(),
  ],
  define,
  builder: {},
  build: { outDir: "dist/page" },
  environments: {
    client: {
      build: {
        rolldownOptions: {
          input: ["index.html", "village.html"],
          preserveEntrySignatures: "allow-extension",
          // A script that is loaded later imports only this one, which is there already. Otherwise it could
          // not be loaded again after a failure (docs/explanation/loading.md).
          output: {
            codeSplitting: {
              includeDependenciesRecursively: false,
              groups: [{ name: "shared", test: (id) => !id.endsWith(".css"), minShareCount: 2 }],
            },
          },
        },
      },
    },
    embed: embedScript("src/ui/embed/loader.ts", "embed.js"),
    embedFrame: embedScript("src/ui/embed/frame.ts", "embed-frame.js"),
    ssr: { build: { ssr: "src/server/main.ts", outDir: "dist/server", copyPublicDir: false } },
  },
  worker: {
    format: "es",
    plugins: () => [repeatableImports()],
    // The worker has the same name in all builds, so that pages of the last build and of this one find the
    // same SharedWorker. There they notice that their builds differ.
    rolldownOptions: { output: { entryFileNames: "[name].js" } },
  },
  // The development server does not look into workers for their packages.
  optimizeDeps: { entries: ["index.html", "src/worker/host/nara-worker.ts"] },
  server: {
    fs: {
      // Vite's own list, and the souls of the residents.
      deny: [
        ...[".env", ".env.*", "*.{crt,pem,key,p12,pfx,cer,der}", ".npmrc", ".yarnrc.yml"],
        ...["**/.git/**", "**/.nara/**"],
      ],
    },
  },
});
