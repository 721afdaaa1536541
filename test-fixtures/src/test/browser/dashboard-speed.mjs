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

const ports = () => page.locator('#services li', { hasText: /^app0/ }).first().textContent();
for (let round = 0; round <= rounds; round++) {
  const before = await ports();
  console.log('change');
  await page.waitForFunction(text => {
    return [...document.querySelectorAll('#services li')].find(item => item.textContent.startsWith('app0')).textContent !== text;
  }, before);
  // The first change warms up the command.
  console.log(`${round > 0 ? 'seen' : 'warm'} ${Date.now()}`);
}
await browser.close();
