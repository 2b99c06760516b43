/**
 * Installs Debian's Chromium without root privileges. APT downloads the browser and the libraries
 * that the system lacks, and verifies their signatures. `dpkg --extract` unpacks them into a cache
 * folder, and a launcher script points Chromium at the unpacked libraries and fonts.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

const programs = ["chromium", "chromium-headless-shell"];
const packages = [...programs, "chromium-common", "fonts-dejavu-core", "fonts-noto-color-emoji"];

const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "nara-tab/chromium");

/** The launcher scripts. They are written last, so they exist only after a complete installation. */
export const debianChromiumPath = join(folder, "chromium");
export const debianShellPath = join(folder, "chromium-headless-shell");

const launcher = `#!/bin/sh
root=$(dirname "$0")
for libraries in "$root"/lib/*-linux-gnu* "$root"/usr/lib/*-linux-gnu* "$root"/usr/lib/*/pulseaudio; do
  export LD_LIBRARY_PATH="$libraries\${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
done
export FONTCONFIG_FILE="$root/fonts.conf"
exec "$root/usr/lib/chromium/$(basename "$0")" "$@"
`;

/** Adds the unpacked fonts to those of the system, which may have none. */
const fontConfig = `<fontconfig>
  <include ignore_missing="yes">/etc/fonts/fonts.conf</include>
  <alias><family>sans-serif</family><default><family>DejaVu Sans</family></default></alias>
  <alias><family>serif</family><default><family>DejaVu Serif</family></default></alias>
  <alias><family>monospace</family><default><family>DejaVu Sans Mono</family></default></alias>
  <dir prefix="relative">usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
</fontconfig>
`;

export const isDebian = (): boolean =>
  existsSync("/etc/os-release") && /^ID=debian$/m.test(readFileSync("/etc/os-release", "utf8"));

/** @throws if a download or an extraction fails. */
export function installDebianChromium(): void {
  console.log(`Unpacking Debian's Chromium into ${folder} …`);
  rmSync(folder, { recursive: true, force: true });
  const aptFolder = join(folder, "apt");
  const [lists, archives] = [join(aptFolder, "lists"), join(aptFolder, "archives")];
  for (const path of [lists, archives]) mkdirSync(join(path, "partial"), { recursive: true });

  // APT uses the system's sources and its list of installed packages, but writes only to our folder.
  const config = join(aptFolder, "apt.conf");
  const settings = [
    `Dir::State::Lists "${lists}";`,
    `Dir::Cache "${aptFolder}";`,
    'Debug::NoLocking "true";',
    // The system's hooks maintain system folders.
    "#clear APT::Update;",
  ];
  writeFileSync(config, settings.join("\n"));
  const apt = (...args: string[]): void => run("apt-get", "-qq", "--config-file", config, ...args);
  apt("update");
  apt("install", "--download-only", "--reinstall", "--no-install-recommends", ...packages);

  for (const file of readdirSync(archives).filter((name) => name.endsWith(".deb"))) {
    run("dpkg", "--extract", join(archives, file), folder);
  }
  rmSync(aptFolder, { recursive: true });
  writeFileSync(join(folder, "fonts.conf"), fontConfig);
  for (const program of programs) writeFileSync(join(folder, program), launcher, { mode: 0o755 });
}

function run(command: string, ...args: string[]): void {
  execFileSync(command, args, { stdio: ["ignore", "ignore", "inherit"] });
}
