// The baseline of kernel.bench.ts: the models of queueing-models.ts on std::priority_queue, without cancellation or
// fingerprint.
// Usage: plain-kernel QUEUES CUSTOMERS. Prints the processor seconds and the mean response time.
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <queue>
#include <random>
#include <vector>

const int ARRIVAL = -1;
const double LOAD = 0.9;

struct Event {
  double time;
  long sequence;
  int queue;
  bool operator<(const Event& other) const { return time != other.time ? time > other.time : sequence > other.sequence; }
};

int main(int, char** arguments) {
  const int count = std::atoi(arguments[1]);
  const long customers = std::atol(arguments[2]);
  std::mt19937_64 random(1);
  std::exponential_distribution<> gap(LOAD * count), service(1);
  std::vector<std::queue<double>> queues(count);
  std::priority_queue<Event> events;
  long sequence = 0, toArrive = customers;
  double totalResponse = 0;
  const auto below = [&](int bound) { return std::uniform_int_distribution<>(0, bound - 1)(random); };

  const std::clock_t start = std::clock();
  events.push({gap(random), sequence++, ARRIVAL});
  while (!events.empty()) {
    const double now = events.top().time;
    int queue = events.top().queue;
    events.pop();
    if (queue == ARRIVAL) {
      if (--toArrive > 0) events.push({now + gap(random), sequence++, ARRIVAL});
      queue = 0;
      if (count > 1) {
        const int first = below(count), other = below(count - 1), second = other < first ? other : other + 1;
        queue = queues[second].size() < queues[first].size() ? second : first;
      }
      queues[queue].push(now);
      if (queues[queue].size() > 1) continue;
    } else {
      totalResponse += now - queues[queue].front();
      queues[queue].pop();
      if (queues[queue].empty()) continue;
    }
    events.push({now + service(random), sequence++, queue});
  }
  std::printf("%f %f\n", double(std::clock() - start) / CLOCKS_PER_SEC, totalResponse / customers);
}
