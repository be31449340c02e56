<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="evenkeel gate" tests="5" failures="3" errors="1" skipped="0" time="0">
  <testsuite name="crash" tests="4" failures="2" errors="1" skipped="0" time="0">
    <testcase classname="crash.p2c" name="I1, seed 7" time="0">
      <failure message="I1 is violated in crash p2c, seed 7: Nothing &lt;acknowledged&gt; is lost. (a|b is gone); replay with npm run scenario -- crash" type="correctness">I1 is violated in crash p2c, seed 7: Nothing &lt;acknowledged&gt; is lost. (a|b is gone); replay with npm run scenario -- crash</failure>
    </testcase>
    <testcase classname="crash.ring" name="Get, p99" time="0"/>
    <testcase classname="crash.p2c" name="Get, p99" time="0">
      <failure message="get p99 of crash p2c: regressed, worse by 10 % [8, 12] (10 ms → 11 ms; p &lt; 0.001; allowed: 1 %)" type="regressed">get p99 of crash p2c: regressed, worse by 10 % [8, 12] (10 ms → 11 ms; p &lt; 0.001; allowed: 1 %)</failure>
    </testcase>
    <testcase classname="crash.p2c" name="Get, p99" time="0">
      <error message="get p99 of crash p2c can&apos;t be judged: not in the baseline" type="cannot-judge">get p99 of crash p2c can&apos;t be judged: not in the baseline</error>
    </testcase>
  </testsuite>
  <testsuite name="wall clock" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="wall clock" name="balancer maglev" time="0">
      <failure message="balancer maglev (1000 picks): regressed, 1.5 [1.4, 1.6] times as long" type="regressed">balancer maglev (1000 picks): regressed, 1.5 [1.4, 1.6] times as long</failure>
    </testcase>
  </testsuite>
</testsuites>
