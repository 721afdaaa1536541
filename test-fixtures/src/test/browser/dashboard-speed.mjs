// Measures the dashboard with many tasks. DashboardMeasurements reads each line on stdout.
import { chromium } from 'playwright-core';

const [address, tasks] = process.argv.slice(2);
const rounds = 10;
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
const page = await browser.newPage({ viewport: { width: 1200, height: 800 } });

for (let round = 0; round <= rounds; round++) {
  await page.goto(address, { waitUntil: 'commit' });
  const shown = await page.waitForFunction(count => {
    return document.querySelectorAll('.task.running').length >= count && performance.now();
  }, Number(tasks));
  // The first round warms up the browser.
  if (round > 0) console.log(`picture ${await shown.jsonValue()}`);
}

// Each change publishes one more port.
const ports = page.locator('.services tr', { has: page.getByRole('link', { name: 'app0', exact: true }) }).locator('.ports');
const cell = await ports.elementHandle();
for (let round = 0; round <= rounds; round++) {
  const before = await cell.textContent();
  console.log('change');
  await page.waitForFunction(([element, text]) => element.textContent !== text, [cell, before]);
  // The first change warms up the command.
  console.log(`${round > 0 ? 'seen' : 'warm'} ${Date.now()}`);
}
await browser.close();
