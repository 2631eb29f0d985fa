// Starts Chromium for a test file. With SHOTS=DIRECTORY, the tests save their screenshots there.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after } from "node:test";
import { chromium } from "playwright-core";

export const browser = await chromium.launch({
  executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim(),
  args: ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
});
after(() => browser.close());

const desktop = { width: 1400, height: 900 };
const phone = { width: 390, height: 844 };
export const screens = {
  "1400-light": { viewport: desktop },
  "1400-dark": { viewport: desktop, colorScheme: "dark" },
  "390-light": { viewport: phone },
  "390-dark": { viewport: phone, colorScheme: "dark" },
};

/** Opens a URL without a network. The test fails if the page reports an error or makes a request. */
export async function openOffline(t, url, screen = screens["1400-light"]) {
  const context = await browser.newContext({ ...screen, offline: true });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  const problems = [];
  page.on("pageerror", (problem) => problems.push(String(problem)));
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  page.on("request", (request) => /^(file|data|blob):/.test(request.url()) || problems.push(request.url()));
  t.after(async () => {
    await context.close();
    assert.deepEqual(problems, []);
  });
  await page.goto(url);
  return page;
}

/** Fails if anything inside the element is clipped at the side, or needs horizontal scrolling. */
export async function assertFits(element) {
  const clipped = await element.evaluate((root) => [root, ...root.querySelectorAll("*")]
    .filter((one) => one.checkVisibility() && !one.closest("svg *"))
    .filter((one) => one.getBoundingClientRect().right > innerWidth + 1 || (one.clientWidth > 0 && one.scrollWidth > one.clientWidth + 1))
    .map((one) => one.outerHTML.slice(0, 100)));
  assert.deepEqual(clipped, []);
}

export async function saveScreenshot(page, name) {
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/${name}.png`, fullPage: true });
}
